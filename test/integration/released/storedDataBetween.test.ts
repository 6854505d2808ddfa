/** The data of the releases between the oldest and the newest recorded one give the same answers. */
import { testStoredData } from "./storedData.ts";

testStoredData("0.4.0");
testStoredData("0.5.0");
