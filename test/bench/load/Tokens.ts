/** Returns the access token of the person with this index. It is as long as a real one. */
export const tokenOf = (index: number): string => `bench-token-${index}`.padEnd(43, "x")
