// A third of the random tester's fixed seeds.
import { testPart } from './seeds.mjs';

await testPart(3);
