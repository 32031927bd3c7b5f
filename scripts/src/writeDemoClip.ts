/**
 * `node scripts/src/writeDemoClip.ts`: draws the demo's video again. It needs ffmpeg with libx264. The result is kept
 * in the repository, so that the demo has a video on machines without ffmpeg.
 */
import { landscape } from "@rookery/cluster/internal/demo/Pictures"
import { execFileSync } from "node:child_process"
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import sharp from "sharp"

const [width, height, rate, frames] = [640, 400, 20, 120]

/** Each bird's distance behind the first, its height and its size. */
const flock = [[0, 120, 9], [50, 150, 7], [75, 100, 8], [130, 135, 6], [170, 165, 7]] as const

const birdsAt = (frame: number): Buffer => {
  const paths = flock.map(([behind, top, size], n) => {
    const x = (width + 240) * frame / frames - behind - 30
    const y = top - frame / 4 + 5 * Math.sin(frame / 9 + n)
    const lift = size * (0.4 + 0.8 * Math.sin(frame * 0.7 + 2 * n))
    return `<path d="M${x - 2 * size} ${y - lift}Q${x - size} ${y - size} ${x} ${y}Q${x + size} ${y - size} ${
      x + 2 * size
    } ${y - lift}"/>`
  })
  return Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" fill="none" stroke="#2a3644" ` +
      `stroke-width="3" stroke-linecap="round">${paths.join("")}</svg>`
  )
}

const folder = await mkdtemp(join(tmpdir(), "rookery-clip-"))
const view = await sharp(await landscape(0)).resize(width, height).png().toBuffer()
for (let frame = 0; frame < frames; frame++) {
  await sharp(view).composite([{ input: birdsAt(frame) }]).toFile(join(folder, `${frame}.png`))
}
// Apps show a video without sound as a GIF, so it gets the hush of a river.
const options =
  `-v error -r ${rate} -i %d.png -f lavfi -i anoisesrc=d=${frames / rate}:c=brown:a=0.05:r=16000:seed=1 ` +
  "-c:v libx264 -preset veryslow -crf 29 -pix_fmt yuv420p -c:a aac -b:a 10k -movflags +faststart clip.mp4"
execFileSync("ffmpeg", options.split(" "), { cwd: folder, stdio: "inherit" })
const mp4 = await readFile(join(folder, "clip.mp4"), "base64")
await writeFile(new URL("../../cluster/src/demo/clip.json", import.meta.url), `${JSON.stringify({ mp4 })}\n`)
await rm(folder, { recursive: true })
