/**
 * Returns the first language of an `Accept-Language` header that is a key of `texts`, or English. Browsers send the
 * preferred one first.
 */
export const preferredLanguage = (header: string | undefined, texts: object): string =>
  (header ?? "").split(",", 20).map((item) => item.trim().slice(0, 2).toLowerCase()).find((code) =>
    Object.hasOwn(texts, code)
  ) ?? "en"
