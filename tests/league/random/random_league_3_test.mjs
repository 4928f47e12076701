// A third of the random tester's fixed seeds.
import { testPart } from './seeds.mjs';

// Seed 158 corrects a withdrawn team's walkover in a two-legged tie, and undoes that.
await testPart(3, [158]);
