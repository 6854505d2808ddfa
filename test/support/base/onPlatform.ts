/** Runs `use` while `process.platform` names another operating system. */
export async function onPlatform<Result>(name: NodeJS.Platform, use: () => Promise<Result>): Promise<Result> {
  const { platform } = process;
  Object.defineProperty(process, "platform", { value: name });
  try {
    return await use();
  } finally {
    Object.defineProperty(process, "platform", { value: platform });
  }
}
