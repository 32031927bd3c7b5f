/** Generates texts that were slow for some parser. Every parser is tested with all of them. */

/** Returns a text with about this many UTF-16 code units. */
export type HostileText = (length: number) => string

/** Repeats `unit` between `head` and `tail`. */
const repeated = (unit: string, head = "", tail = ""): HostileText => (length) =>
  head + unit.repeat(Math.max(1, Math.floor((length - head.length - tail.length) / unit.length))) + tail

/** A text of `count` different characters at most, from the code point `first`. */
const distinct = (first: number, count: number, head = ""): HostileText => (length) =>
  head + Array.from({ length: length - head.length }, (_, i) => String.fromCharCode(first + (i % count))).join("")

export const hostileTexts: Readonly<Record<string, HostileText>> = {
  letters: repeated("a"),
  "letters without a match": repeated("a", "", "\0"),
  digits: repeated("9"),
  spaces: repeated(" ", "a", "a"),
  lines: repeated("\n", "a", "a"),
  "a long name between two signs": repeated("a", "-@", "@"),
  "a long domain before a sign": repeated("a.", "@a@", "a_"),
  "names without an end": repeated("a-.", "@a", "@"),
  mentions: repeated("@a "),
  "mentions with domains": repeated("@a@b.c "),
  "signs of mentions": repeated("@"),
  "a tag that joiners fill": repeated("\u200c", "#a", "b"),
  hashtags: repeated("#a "),
  "closed hashtags": repeated("\u6f22#"),
  "a closed hashtag with many words": repeated("\u6f22 ", "#", "a#"),
  "closed hashtags with spaces": repeated("#\u6f22 \u6f22"),
  "hashtags with a sign far behind": repeated("a#a ", "", "a#"),
  "mentions without spaces": repeated("\u6f22@a@b"),
  "addresses without spaces": repeated("\u6f22https://a.b/c"),
  "marks between ignored characters": repeated("\u0315\u0316\u0640\u00ad", "a"),
  "stacked marks": repeated("\u0e48\u0e39", "\u0e1b", "#a"),
  "signs of hashtags": repeated("#"),
  addresses: repeated("https://a.b "),
  "beginnings of addresses": repeated("https://"),
  "an address that closes brackets": repeated(")", "https://a.b/"),
  "an address that opens brackets": repeated("(", "https://a.b/"),
  "an address with many brackets": repeated("([{}])", "https://a.b/"),
  "an address that ends like a sentence": repeated(".", "https://a.b/"),
  "a name before a host": repeated("a:", "https://"),
  "an address with many labels": repeated("a.", "https://", "b"),
  "an address of many scripts": distinct(0x4e00, 20_000, "https://"),
  "marks in the wrong order": repeated("\u0315\u0316", "a"),
  "marks of one character": repeated("\u0301", "a"),
  /** Normalization makes eighteen characters of each, so this text is shorter. A post has 500 of them at most. */
  "letters that grow": (length) => "\ufdfa".repeat(length / 18),
  "letters without spaces": repeated("\u6f22"),
  "joined emoji": repeated("\u{1f469}\u200d"),
  "regional letters": repeated("\u{1f1e6}"),
  "halves of characters": repeated("\ud800"),
  escapes: repeated("%41"),
  "broken escapes": repeated("%"),
  quotes: repeated('"a'),
  "escaped quotes": repeated('\\"', '"'),
  brackets: repeated("["),
  braces: repeated('{"a":'),
  "nested lists": (length) => "[".repeat(length / 2) + "]".repeat(length / 2),
  "many pictures": repeated('"1",', '{"media_ids":[', '"1"]}'),
  "a nested poll": (length) => `{"poll":${"[".repeat(length / 2 - 5)}${"]".repeat(length / 2 - 5)}}`,
  "long numbers": repeated("12345678901234567890,", '{"media_ids":[', "1]}"),
  "parts of a form": repeated("--x\r\ncontent-disposition: form-data; name=a\r\n\r\n1\r\n", "", "--x--\r\n"),
  "headers of a part": repeated("content-disposition: form-data; name=a\r\n", "--x\r\n", "\r\n1\r\n--x--\r\n"),
  "fields of pictures": repeated("media_ids[]=1&"),
  "lines of a profile": repeated("fields_attributes[][name]=a&"),
  "list fields": repeated("a[][x]=1&"),
  "nested fields": repeated("a[b][c][d][e]=1&"),
  "the same field": repeated("max_id=1&"),
  pairs: repeated("a=b; "),
  commas: repeated(","),
  semicolons: repeated("; "),
  colons: repeated("a:"),
  slashes: repeated("/"),
  dots: repeated("."),
  "dots after a sign": repeated("a.", "a@", "@"),
  hyphens: repeated("-a"),
  markup: repeated("<a "),
  operators: repeated("from:a ")
}
