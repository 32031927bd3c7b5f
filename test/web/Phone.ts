/** What a phone has and Chromium here lacks. */
import { createECDH, randomBytes } from "node:crypto"
import type { Page } from "playwright-core"

export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** As on iOS, 300 px of the window are covered, but it keeps its size. `offsetTop` is how far iOS pans the page. */
export const openKeyboard = (page: Page, offsetTop = 0) =>
  page.evaluate(`
    Object.defineProperties(visualViewport, { height: { value: innerHeight - 300 }, offsetTop: { value: ${offsetTop} } })
    visualViewport.dispatchEvent(new Event("resize"))`)

const pushKeys = {
  p256dh: createECDH("prime256v1").generateKeys("base64url"),
  auth: randomBytes(16).toString("base64url")
}

/** There is no push service here, so the page gets a made-up subscription. Nothing is sent to its endpoint. */
export const withoutPushService = `{
  let made = null
  const device = { endpoint: "https://push.test/1", keys: ${JSON.stringify(pushKeys)} }
  PushManager.prototype.getSubscription = async () => made
  PushManager.prototype.subscribe = async (options) => made = { ...device, options, toJSON: () => device }
}`
