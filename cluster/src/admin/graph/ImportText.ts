/** Makes text for imported posts: different words in each post, and an exact length. */

const WORDS =
  "rook nest crow feather caw branch elm dusk flock perch twig glide field furrow rain wing roost chatter murmur spire dawn meadow stone cloud"
    .split(" ")

/** Returns `bytes` of ASCII. The same account and round always give the same text. */
export const makeText = (account: number, round: number, bytes: number, username: string = `u${account}`): string => {
  // A multiplicative hash is random enough to choose words.
  let state = Math.imul(account + 1, 0x9e37_79b1) ^ Math.imul(round + 1, 0x85eb_ca6b)
  let text = `${username} writes no. ${round + 1}:`
  while (text.length < bytes) {
    state = Math.imul(state ^ (state >>> 15), 0x2c1b_3c6d)
    text += ` ${WORDS[(state >>> 8) % WORDS.length]!}`
  }
  // Clients may trim a space at the end, so a full stop replaces it.
  return text.slice(0, bytes).replace(/ $/, ".")
}
