/// <reference lib="webworker" />
/** Lets the service worker find a window that uses an account. */

/** Pages of earlier releases take any direct message from the worker for a tap, so the question is broadcast. */
export type ChannelName = `rookery.window.${string}`

/** A frozen tab does not answer, and the worker may focus a window only shortly after a tap. */
const answerMillisMax = 500

/** Returns the client id of the first window that answers. */
export const findWindow = (worker: ServiceWorkerGlobalScope, account: string): Promise<string | undefined> =>
  new Promise((resolve) => {
    const channel = new BroadcastChannel(`rookery.window.${account}` satisfies ChannelName)
    const receive = ({ data, source }: ExtendableMessageEvent): void => {
      if ((data as { readonly account?: string } | null)?.account === account) resolve((source as Client).id)
    }
    worker.addEventListener("message", receive)
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target origin.
    channel.postMessage(null)
    setTimeout(() => {
      worker.removeEventListener("message", receive)
      channel.close()
      resolve(undefined)
    }, answerMillisMax)
  })
