/** Draws pictures for the sample community. They are drawings, so the repository needs no photographs. */
import sharp from "sharp"

const svg = (width: number, height: number, content: string): Buffer =>
  Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">${content}</svg>`
  )

const sky = (id: string, colours: ReadonlyArray<string>): string =>
  `<defs><linearGradient id="${id}" x1="0" y1="0" x2="0" y2="1">${
    colours.map((colour, i) => `<stop offset="${i / (colours.length - 1)}" stop-color="${colour}"/>`).join("")
  }</linearGradient></defs><rect width="100%" height="100%" fill="url(#${id})"/>`

/** Birds in flight, each as `x, y, size`. */
const flock = (birds: ReadonlyArray<readonly [number, number, number]>, colour: string): string =>
  birds.map(([x, y, s]) =>
    `<path d="M${x - 2 * s} ${y - s * 0.7}q${s} ${-s * 0.7} ${2 * s} ${s * 0.7}q${s} ${-s * 1.4} ${2 * s} ${
      -s * 0.7
    }" fill="none" stroke="${colour}" stroke-width="${s * 0.45}" stroke-linecap="round"/>`
  ).join("")

/**
 * A wave of hills over the whole width. `top` is the height of the first summit, and `middle` that of the valley behind
 * it.
 */
const hills = (colour: string, top: number, middle: number, height: number): string =>
  `<path d="M0 ${middle} Q300 ${top} 600 ${middle} T1200 ${middle} V${height} H0Z" fill="${colour}"/>`

/** A bridge with six arches. */
const bridge = (y: number, colour: string): string =>
  `<path fill-rule="evenodd" fill="${colour}" d="M0 ${y}H1200V${y + 120}H0Z ${
    [0, 1, 2, 3, 4, 5].map((n) => `M${n * 200 + 12} ${y + 120}a88 88 0 0 1 176 0z`).join(" ")
  }"/>`

const towers = (colour: string, light: string, base: number): string =>
  [[40, 230], [170, 330], [290, 180], [420, 420], [560, 260], [700, 350], [850, 210], [980, 390], [1_110, 250]].map(
    ([x, height], n) => {
      const windows = Array.from(
        { length: Math.floor(height! / 46) },
        (_, row) =>
          [0, 1, 2].filter((column) => (n * 7 + row * 5 + column * 3) % 4 === 0)
            .map((column) =>
              `<rect x="${x! + 16 + column * 28}" y="${
                base - height! + 22 + row * 44
              }" width="13" height="20" fill="${light}"/>`
            ).join("")
      ).join("")
      return `<rect x="${x}" y="${base - height!}" width="100" height="${height! + 300}" fill="${colour}"/>${windows}`
    }
  ).join("")

const trees = (colour: string, base: number): string =>
  [90, 200, 330, 760, 880, 1_040, 1_130].map((x, n) => {
    const size = 60 + (n * 37) % 50
    return `<rect x="${x - 5}" y="${base - size}" width="10" height="${
      size + 60
    }" fill="${colour}"/><circle cx="${x}" cy="${base - size}" r="${size * 0.62}" fill="${colour}"/><circle cx="${
      x + size * 0.4
    }" cy="${base - size * 0.6}" r="${size * 0.4}" fill="${colour}"/>`
  }).join("")

/** A river in the mist, and the same view on an evening, at night and in the morning. */
const scenes: ReadonlyArray<readonly [height: number, content: string]> = [
  [
    750,
    `${sky("a", ["#aebfd3", "#d9e0e6", "#f1e6d6"])}${hills("#b3c1cf", 200, 340, 750)}${hills("#93a6b8", 500, 420, 750)}
    <rect y="540" width="1200" height="210" fill="#a9b9c6"/>${bridge(440, "#5d7085")}
    <ellipse cx="460" cy="570" rx="620" ry="36" fill="#f3efe8" opacity=".65"/><ellipse cx="980" cy="640" rx="460" ry="22" fill="#f3efe8" opacity=".4"/>${
      flock([[300, 180, 13], [370, 220, 10], [250, 240, 8], [820, 150, 12], [900, 200, 9]], "#3c4b5c")
    }`
  ],
  [
    1_000,
    `${sky("b", ["#5b4a86", "#d9776a", "#f7c98b"])}<circle cx="820" cy="560" r="90" fill="#ffe7b5"/>${
      hills("#8a4f6d", 520, 640, 1_000)
    }${towers("#3c2a4d", "#ffcf8a", 820)}${flock([[240, 260, 15], [330, 300, 11], [190, 330, 9]], "#3c2a4d")}`
  ],
  [
    1_000,
    `${
      sky("c", ["#0f1533", "#26346b", "#4d5c96"])
    }<circle cx="300" cy="240" r="66" fill="#eef0ff"/><circle cx="328" cy="224" r="58" fill="#18204a"/>
    ${
      [[520, 140], [700, 220], [880, 110], [1_040, 260], [610, 330], [150, 420], [950, 380]].map(([x, y]) =>
        `<circle cx="${x}" cy="${y}" r="4" fill="#dfe4ff"/>`
      ).join("")
    }${towers("#0b1029", "#f6cf7d", 820)}`
  ],
  [
    1_000,
    `${sky("d", ["#bcd7dd", "#f4e3c8", "#f8d3b4"])}<circle cx="420" cy="430" r="70" fill="#fff6df"/>${
      hills("#a9c1a6", 480, 600, 1_000)
    }${hills("#6f937a", 780, 690, 1_000)}${trees("#35564a", 760)}${hills("#2c4a40", 740, 800, 1_000)}`
  ]
]

export const jpeg = (width: number, height: number, content: string): Promise<Buffer> =>
  sharp(svg(width, height, content)).jpeg({ quality: 88 }).toBuffer()

/** A small landscape, 1,200 pixels wide. */
export const landscape = (scene: number): Promise<Buffer> => {
  const [height, content] = scenes[scene % scenes.length]!
  return jpeg(1_200, height, content)
}

const face = (
  skin: string,
  hair: string,
  shirt: string,
  style: string
): string => `<path d="M70 400a130 120 0 0 1 260 0z" fill="${shirt}"/><rect x="172" y="230" width="56" height="70" rx="26" fill="${skin}"/>${
  style.includes("long") ? `<rect x="112" y="110" width="176" height="190" rx="80" fill="${hair}"/>` : ""
}
   <ellipse cx="200" cy="180" rx="70" ry="82" fill="${skin}"/><path d="M126 176q-6-92 74-92t74 92q-30-8-46-48-30 40-102 48z" fill="${hair}"/>
   <circle cx="174" cy="190" r="7" fill="#2a2233"/><circle cx="226" cy="190" r="7" fill="#2a2233"/><path d="M176 222q24 20 48 0" fill="none" stroke="#2a2233" stroke-width="6" stroke-linecap="round"/>
   ${
     style.includes("glasses")
       ? `<g fill="none" stroke="#2a2233" stroke-width="6"><circle cx="172" cy="190" r="24"/><circle cx="228" cy="190" r="24"/></g>`
       : ""
   }
   ${
     style.includes("beard")
       ? `<path d="M132 200q6 66 68 66t68-66q-14 30-38 26-30-14-60 0-24 4-38-26z" fill="${hair}"/>`
       : ""
   }`

/** Pictures of people, by username. */
const portraits: Readonly<Record<string, readonly [background: string, content: string]>> = {
  ada: ["#cfc4f0", face("#f0c9a8", "#4a2f63", "#5b45b5", "long glasses")],
  // A crane over a sun.
  kenji: [
    "#e9edf1",
    `<circle cx="235" cy="165" r="92" fill="#d9503f"/><path d="M60 250q90-50 150-10 30-80 110-110-20 70-60 110 40 10 80 60-70-10-110-10-60 50-130 30 30-20 40-50-40-20-80-20z" fill="#22303f"/>`
  ],
  lena: ["#bfe3c4", face("#f3d3b6", "#b5762e", "#2f7d4d", "long")],
  omar: ["#f0d9b8", face("#c98f62", "#2b211c", "#345a78", "beard")],
  // A lighthouse.
  marta: [
    "#f3bfc6",
    `<rect y="290" width="400" height="110" fill="#45678a"/><path d="M168 130h64l22 180H146z" fill="#fff8f2"/><path d="M163 180h74l6 46h-86z" fill="#c43f52"/><rect x="170" y="92" width="60" height="40" fill="#ffd977"/><path d="M160 92l40-34 40 34z" fill="#7a2233"/><path d="M230 100l150-40v90z" fill="#fff1c2" opacity=".7"/>`
  ],
  noor: ["#b6e2dc", face("#a9714b", "#c8553d", "#20635b", "long")],
  alex: ["#d6e4f5", face("#e3b48d", "#5a3b28", "#c8553d", "short")],
  robin: ["#f8d3b4", face("#f3d3b6", "#a5442a", "#4f7f9d", "short glasses")],
  ivy: ["#dfe8b8", face("#f0c9a8", "#c9c6cf", "#6f7f35", "long")],
  tomas: ["#b8d8ea", face("#d9a577", "#8d8a92", "#22303f", "beard")],
  priya: ["#f2c4dc", face("#b9804f", "#1f1b24", "#d9932f", "long")],
  jonas: ["#e2d9cb", face("#f1d0ae", "#c79a4b", "#55606e", "beard glasses")],
  bea: ["#a9dbe8", face("#8a5a3b", "#e8b93c", "#1d6f8a", "short")],
  lin: ["#f6e3a8", face("#f1d0ae", "#1f1b24", "#a23b4b", "long glasses")]
}

/** The picture of a person. Undefined for people who have none. */
export const portrait = (username: string): Promise<Buffer> | undefined => {
  const found = portraits[username]
  return found &&
    sharp(svg(400, 400, `<rect width="400" height="400" fill="${found[0]}"/>${found[1]}`)).png().toBuffer()
}
