/** The data of the oldest and the newest recorded release give the same answers. Every commit checks these two. */
import { testStoredData } from "./storedData.ts";

testStoredData("0.3.0", "version6");
testStoredData("0.6.0");
