/** Makes the preview of a video in the browser, for a server that cannot. */

const millisMax = 10_000
const sideMax = 1_280

/** Undefined if this browser cannot show the video. */
export const firstFrameOf = (url: string): Promise<Blob | undefined> => {
  const video = Object.assign(document.createElement("video"), { muted: true, preload: "auto", src: url })
  return new Promise<Blob | undefined>((resolve) => {
    setTimeout(() => resolve(undefined), millisMax)
    video.addEventListener("error", () => resolve(undefined))
    // Some browsers have no frame to draw until they have sought.
    video.addEventListener("loadedmetadata", () => void (video.currentTime = 0.001))
    video.addEventListener("seeked", () => {
      const scale = Math.min(1, sideMax / Math.max(video.videoWidth, video.videoHeight))
      const [width, height] = [Math.round(video.videoWidth * scale), Math.round(video.videoHeight * scale)]
      const canvas = Object.assign(document.createElement("canvas"), { width, height })
      canvas.getContext("2d")?.drawImage(video, 0, 0, width, height)
      canvas.toBlob((blob) => resolve(blob ?? undefined), "image/jpeg")
    })
  }).finally(() => {
    video.removeAttribute("src")
    video.load()
  })
}
