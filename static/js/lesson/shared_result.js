/** The page of a shared result plays its test. */
import { RunPicture } from './run.js';

new RunPicture().show(document.body);
