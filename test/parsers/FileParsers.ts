/** Parsers of files, settings and binary messages, with valid samples for the fuzzer. To add a parser, add a row. */
import * as Envelope from "@rookery/bus/nats/Envelope"
import * as BackupFile from "@rookery/cluster/backup/BackupFile"
import { makeDetector } from "@rookery/cluster/backup/media/Truncation"
import * as EnvironmentFile from "@rookery/cluster/install/EnvironmentFile"
import * as PostContentCodec from "@rookery/datacenters/messages/PostContentCodec"
import * as PostHistoryCodec from "@rookery/datacenters/messages/PostHistoryCodec"
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import * as Recognition from "@rookery/front/features/files/Recognition"
import * as PageTags from "@rookery/front/features/links/PageTags"
import * as FileKind from "@rookery/front/features/media/FileKind"
import * as Picture from "@rookery/front/features/media/pictures/Picture"
import * as Png from "@rookery/front/features/media/pictures/Png"
import * as Boxes from "@rookery/front/features/video/Boxes"
import * as EditList from "@rookery/front/features/video/EditList"
import * as Flac from "@rookery/front/features/video/Flac"
import * as H264 from "@rookery/front/features/video/H264"
import { defaultLimits } from "@rookery/front/Settings"
import { readFile } from "@rookery/web/transfer/ReadFile"
import { Effect, Stream } from "effect"
import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { Readable } from "node:stream"
import { deflateSync, zstdCompressSync } from "node:zlib"
import sharp from "sharp"
import type { Sample } from "./Mutations.ts"
import { readGraph, readScores, withFile } from "./OnDisk.ts"

export interface FileParser {
  readonly name: string
  readonly bytesMax: number
  readonly samples: ReadonlyArray<Sample>
  readonly read: (bytes: Buffer) => unknown
  /** The errors that its callers expect, by `_tag` or class. Any other one would become status 500, or a crash. */
  readonly refusals?: ReadonlyArray<string>
}

const latin1 = (...parts: ReadonlyArray<string>): Sample => parts.map((part) => Buffer.from(part, "latin1"))
const hex = (...parts: ReadonlyArray<string>): Sample => parts.map((part) => Buffer.from(part, "hex"))
const fileAt = (path: string): Buffer => readFileSync(new URL(`../../${path}`, import.meta.url))
const fixture = (name: string): Buffer => fileAt(`packages/front/test/fixtures/${name}`)
const splitAt = (bytes: Buffer, ...places: ReadonlyArray<number>): Sample =>
  [0, ...places].map((start, n) => bytes.subarray(start, places[n]))

/** Combining marks in the wrong order, which are slow to normalize. */
const endingInMarks = (start: string): Sample => [start, "\u0315\u0316", "\n"].map((part) => Buffer.from(part))

const megabyte = 2 ** 20
/** Tables may be larger, but they take seconds for each megabyte of tiny cells. */
const tableBytes = 128 * 1_024
const { uploadBytesMax } = defaultLimits

const chunk = (type: string, data: string): Buffer => Png.fileOf([{ type, data: Buffer.from(data, "hex") }]).subarray(8)
/** One grey pixel. */
const [size, pixels] = ["0000000100000001", deflateSync(Buffer.of(0, 128)).toString("hex")]
const frameControl = chunk("fcTL", `00000000${size}0000000000000000000100050001`)
const animatedPng = [
  Png.fileOf([]),
  chunk("IHDR", `${size}0800000000`),
  chunk("sRGB", "00"),
  chunk("acTL", "0000000200000000"),
  frameControl,
  chunk("IDAT", pixels),
  frameControl,
  chunk("fdAT", `00000000${pixels}`),
  chunk("IEND", "")
]

const twoFrames = () => sharp(Buffer.of(0, 255), { raw: { width: 1, height: 2, channels: 1, pageHeight: 1 } })
const webp = await twoFrames().webp({ lossless: true }).toBuffer()
const jpeg = await twoFrames().jpeg({ progressive: true }).toBuffer()
const lastScan = jpeg.lastIndexOf("ffda", undefined, "hex")
const photo = [jpeg.subarray(0, 2), ...hex("ffe1000300"), ...splitAt(jpeg.subarray(2), lastScan - 2, jpeg.length - 4)]
const gif = hex("47494638396101000100800000000000ffffff", "21f904000a000000", "2c0000000001000100000202440100", "3b")

/** A changed header may state a huge picture. Its memory is the subject of `test/faults/largePictures`. */
const prepareSmall = (bytes: Buffer) => Effect.runPromise(Picture.prepare(bytes, 100_000))

const clip = Buffer.from(JSON.parse(fileAt("cluster/src/demo/clip.json").toString()).mp4, "base64")
const movie = clip.subarray(clip.indexOf("moov") - 4, clip.indexOf("mdat") - 4)

const zip = latin1(
  `PK\x03\x04${"\0".repeat(26)}`,
  `PK\x01\x02${"\0".repeat(24)}\x05${"\0".repeat(17)}word/`,
  `PK\x05\x06${"\0".repeat(12)}\x1e\0\0\0\0\0`
)
const compound = latin1(
  "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".padEnd(512, "\0"),
  `${"B\0o\0o\0k".padEnd(64, "\0")}\n\0\x02`.padEnd(128, "\0")
)
const mp3 = latin1("\0", "\xff\xfb\x10\x01".padEnd(104, "a").repeat(5))

const layout = {
  schema: "a",
  tables: [{ name: "a", columns: ["b"] }],
  partitions: [],
  sequences: [],
  functions: [],
  triggers: []
}
const key = `ab/7-${"ab".repeat(16)}-original.webp`
const backupLines = latin1(
  `rookery-backup\t2\t${JSON.stringify({ createdAt: "", hasPictures: true, layout })}\n`,
  "rows\ta\t[]\n",
  `picture\t${key}\t`,
  "AAAA",
  "\t",
  "\n",
  `piece\t${key}\t\tvoid\n`
)
/** Adds the right checksum, so that changed lines can be accepted too. */
const backupOf = (lines: Buffer): Buffer =>
  zstdCompressSync(
    Buffer.concat([lines, ...latin1(`end\tsha256\t${createHash("sha256").update(lines).digest("hex")}\n`)])
  )
const readBackup = (file: Buffer) =>
  Effect.runPromise(Stream.runDrain(BackupFile.read({ name: "a", open: () => Readable.from([file]) }, () => {})))

const content = {
  id: 1n,
  version: 1,
  text: "a",
  spoiler: "",
  language: "en",
  mentions: [{ id: 1n, username: "a" }],
  media: []
}
const revision = { at: 1, sensitive: true, text: "a", spoiler: "", media: [], poll: ["a", "b"] }
const message = (name: string, sample: Uint8Array, read: FileParser["read"]): FileParser => ({
  name,
  bytesMax: megabyte,
  samples: [[Buffer.from(sample)]],
  read,
  refusals: ["RangeError"]
})

const setting = (name: string, sample: Sample, parse: (text: string) => unknown): FileParser => ({
  name,
  bytesMax: 8_000,
  samples: [sample],
  read: (bytes) => parse(bytes.toString())
})

export const fileParsers: ReadonlyArray<FileParser> = [
  {
    name: "PNG, JPEG and GIF",
    bytesMax: uploadBytesMax,
    samples: [animatedPng, photo, gif],
    read: prepareSmall,
    refusals: ["NotAPicture"]
  },
  {
    name: "WebP",
    bytesMax: uploadBytesMax,
    samples: [splitAt(webp, webp.lastIndexOf("ANMF"))],
    read: (bytes) => {
      // The decoder ignores what lies beyond the stated length.
      if (bytes.length >= 8) bytes.writeUInt32LE(bytes.length - 8, 4)
      return prepareSmall(bytes)
    },
    refusals: ["NotAPicture"]
  },
  {
    name: "HEIF",
    bytesMax: uploadBytesMax,
    samples: [[fixture("heif/pq.avif"), ...latin1("\0\0\0\x08free")]],
    read: prepareSmall,
    refusals: ["NotAPicture"]
  },
  {
    name: "the kind of a file",
    bytesMax: 8 * megabyte,
    samples: [zip, compound, mp3, latin1("%PDF-1.7\n", "%%EOF"), latin1("<?xml ?>", "<!-- a -->", "<svg/>"), [movie]],
    read: (bytes) => [
      Recognition.formatOf(bytes, "a.docx"),
      FileKind.unlessPicture(bytes),
      FileKind.soundStartOf(bytes)
    ]
  },
  {
    name: "the boxes of a clip",
    bytesMax: 32 * 1_024,
    samples: [latin1("\0\0\0\x08ftyp", "\0\0\0\x01mdat\0\0\0\0\0\0\0\x10", "\0\0\0\x08moov")],
    read: (bytes) => withFile(bytes, async (path) => [await Boxes.isCutOff(path), await Boxes.movieOf(path)])
  },
  {
    name: "an edit list",
    bytesMax: uploadBytesMax,
    samples: [[movie]],
    read: (bytes) => EditList.spanOf(bytes, 1),
    refusals: ["NotAClip", "RangeError"]
  },
  {
    name: "a packet of H.264",
    bytesMax: 2 * megabyte,
    samples: [
      hex("00000006060502000180", "000000031c0102", "00000003650102"),
      hex("7fffffff06", "0601c4", "0408b500314741393403", "05020000", "ff", "80")
    ],
    read: (bytes) => H264.withoutUserData(bytes, 4),
    refusals: ["NotAClip"]
  },
  {
    name: "FLAC",
    bytesMax: megabyte,
    samples: [[fixture("tone32.flac")]],
    read: (bytes) => Array.from(Flac.decode(bytes).pieces, ({ length }) => length),
    refusals: ["CutOff", "Error"]
  },
  {
    name: "the lines of a backup",
    bytesMax: tableBytes,
    samples: [backupLines],
    read: (bytes) => readBackup(backupOf(bytes)),
    refusals: ["AdminError"]
  },
  {
    name: "a compressed backup",
    bytesMax: tableBytes,
    samples: [[backupOf(Buffer.concat(backupLines))]],
    read: readBackup,
    refusals: ["AdminError"]
  },
  {
    name: "a stored file in a backup",
    bytesMax: megabyte,
    samples: [latin1("\0\0\0\x08ftyp", "\0\0\0\x01mdat\0\0\0\0\0\0\0\x10"), [webp], [jpeg]],
    read: (bytes) => {
      const detector = makeDetector("a.jpg")
      for (const piece of splitAt(bytes, 11, 4_096)) detector.add(piece)
      return detector.fault()
    }
  },
  {
    name: "a linked page",
    bytesMax: megabyte,
    samples: [
      latin1(
        "<html lang=en><meta charset=gbk>",
        "<div>",
        "<title>",
        "a&amp;",
        "</title>",
        '<meta property="og:image" content="/a">'
      )
    ],
    read: (bytes) => PageTags.read(bytes, "text/html", new URL("https://a.example/"), "b.example")
  },
  {
    name: "a follow graph",
    bytesMax: tableBytes,
    samples: [
      latin1("# a\n", "follower", ",a", ",followee\n", `1,"`, "a", `",2\n`, "2,a,1\n"),
      latin1("%%MatrixMarket matrix coordinate pattern symmetric\n", "2 2 1\n", "1", " 2", "\n"),
      endingInMarks("a")
    ],
    read: readGraph,
    refusals: ["AdminError"]
  },
  {
    name: "a table of scores",
    bytesMax: tableBytes,
    samples: [
      latin1("id;influence;community\n", "1;0,5;1\n", "2;0,25;2", ";", "\n"),
      endingInMarks("id,influence,community\n1,1,a")
    ],
    read: readScores,
    refusals: ["Error", "NotText", "TableError"]
  },
  {
    name: "a member's import",
    bytesMax: tableBytes,
    samples: [
      latin1("Account address", ",Show boosts", "\n", "ann@a.example,true\n"),
      latin1("[", '{"acct":"ann"},', "{}]"),
      endingInMarks("Account address,List\nann@a.example,a")
    ],
    read: (bytes) => readFile(new File([bytes], "following.csv"), ["a.example"], "windows-1252"),
    refusals: ["Unusable", "OtherJson"]
  },
  setting("a file of settings", latin1('A="', "b c", '"\n', "# d\n"), EnvironmentFile.parse),
  setting("the URL of Postgres", latin1("postgres://a:b", "%41", "@c:1", ",[::1]:2", "/e?", "a=b&"), PostgresUrl.parse),
  setting("the URL of NATS", latin1("nats://a:b", "%41", "@c:1", ",d:2"), NatsUrl.parse),
  setting("the URL of Sentinel", latin1("redis+sentinel://a:b@c:1", ",d:2", "/m", "/0"), SentinelUrl.parse),
  message("a request for posts", PostContentCodec.encodeWants([content]), PostContentCodec.decodeWants),
  message(
    "remote posts",
    PostContentCodec.encodeAnswer({ contents: [content], later: [2n] }),
    PostContentCodec.decodeAnswer
  ),
  message("a remote post's history", PostHistoryCodec.encodeAnswer([revision]), PostHistoryCodec.decodeAnswer),
  message(
    "a message on the bus",
    Envelope.encode({ kind: "message", sender: 1n, number: 1, data: Buffer.of(1) }),
    Envelope.decode
  )
]
