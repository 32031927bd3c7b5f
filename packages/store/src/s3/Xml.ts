/** Reads single values from the XML responses of S3 and STS. */

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" }

const characterOf = (_: string, name: string | undefined, number: string | undefined): string =>
  name === undefined ? String.fromCodePoint(Number(`0${number}`)) : entities[name]!

/** Returns the text of the first element with this name. */
export const textOf = (xml: string, name: string): string | undefined =>
  xml.split(`<${name}>`, 2)[1]?.split("<", 1)[0]!
    .replaceAll(/&(?:(amp|lt|gt|quot|apos)|#([0-9]{1,5}|x[0-9a-fA-F]{1,4}));/g, characterOf)
