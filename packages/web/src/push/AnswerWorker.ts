/** The page's side of `AccountWindow.ts`. They share only a type, since the worker cannot import a shared chunk. */
import type { ChannelName } from "./AccountWindow.ts"

/** Answers until the returned function is called. */
export const answerAs = (account: string): () => void => {
  const channel = new BroadcastChannel(`rookery.window.${account}` satisfies ChannelName)
  channel.addEventListener("message", () => navigator.serviceWorker.controller?.postMessage({ account }, []))
  return () => channel.close()
}
