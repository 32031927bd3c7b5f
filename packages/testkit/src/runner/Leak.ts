/** Somebody has seen what they may not. No wait and no rerun excuses that. */
export class Leak extends Error {
  override readonly name = "Leak"
}
