/** Makes the preview of a video in the browser, for a server that cannot. */

const millisMax = 10_000
/** Some browsers never present a frame of a video that is not in the page. */
const presentMillisMax = 1_000
const sideMax = 1_280

/** Undefined if this browser cannot show the video. */
export const firstFrameOf = (url: string): Promise<Blob | undefined> => {
  const video = Object.assign(document.createElement("video"), { muted: true, preload: "auto", src: url })
  return new Promise<Blob | undefined>((resolve) => {
    setTimeout(() => resolve(undefined), millisMax)
    video.addEventListener("error", () => resolve(undefined))
    // Some browsers have no frame to draw until they have sought.
    video.addEventListener("loadedmetadata", () => void (video.currentTime = 0.001))
    const draw = (): void => {
      const scale = Math.min(1, sideMax / Math.max(video.videoWidth, video.videoHeight))
      const [width, height] = [Math.round(video.videoWidth * scale), Math.round(video.videoHeight * scale)]
      const canvas = Object.assign(document.createElement("canvas"), { width, height })
      canvas.getContext("2d")?.drawImage(video, 0, 0, width, height)
      canvas.toBlob((blob) => resolve(blob ?? undefined), "image/jpeg")
    }
    // On a busy machine, `seeked` can come before the frame is there to draw.
    const presented = new Promise((done) => {
      if ("requestVideoFrameCallback" in video) video.requestVideoFrameCallback(done)
      video.addEventListener("seeked", () => setTimeout(done, presentMillisMax))
    })
    video.addEventListener("seeked", () => void presented.then(draw))
  }).finally(() => {
    video.removeAttribute("src")
    video.load()
  })
}
