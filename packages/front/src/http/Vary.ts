/** The `Vary` header, in lists of lower-case names and their values in turn. */

/** Joins its lines in place. Some caches, such as nginx before 1.23, obey only the last one. */
export const inOneLine = (headers: Array<string>): Array<string> => {
  let first = -1
  for (let at = 0; at < headers.length; at += 2) {
    if (headers[at] !== "vary") continue
    if (first === -1) first = at
    else {
      headers[first + 1] += `, ${headers.splice(at, 2)[1]}`
      at -= 2
    }
  }
  return headers
}

export const names = (headers: ReadonlyArray<string> | undefined, name: string): boolean =>
  headers?.some((value, at) => at % 2 === 1 && headers[at - 1] === "vary" && value.includes(name)) === true
