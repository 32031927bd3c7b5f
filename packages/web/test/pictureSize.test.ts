import { expect, test } from "vitest"
import { scalesOf } from "../src/media/Size.ts"

const frames = { phone: { width: 390, height: 790 }, desk: { width: 1_280, height: 850 } }

test.each(
  [
    ["a long screenshot", 1_080, 9_000, "phone", [390, 3_250]],
    ["a long screenshot", 1_080, 9_000, "desk", [720, 6_000]],
    ["a narrow one", 690, 17_000, "desk", [690, 17_000]],
    ["one screen of a phone", 1_080, 2_400, "phone", [356, 790]],
    ["a panorama", 12_000, 1_500, "phone", [5_760, 720]],
    ["a panorama that is readable whole", 6_200, 2_000, "desk", [1_280, 413]],
    ["a photograph", 4_000, 3_000, "phone", [390, 293]],
    ["an icon", 64, 64, "desk", [64, 64]]
  ] as const
)("%s of %i×%i opens on a %s as %j", (_, width, height, frame, wanted) => {
  const { max, opening, whole } = scalesOf({ width, height }, frames[frame])
  expect([Math.round(width * opening), Math.round(height * opening)]).toEqual(wanted)
  expect(whole * width).toBeLessThanOrEqual(frames[frame].width + 0.01)
  expect(whole * height).toBeLessThanOrEqual(frames[frame].height + 0.01)
  expect(max).toBeGreaterThanOrEqual(2)
})
