/**
 * Which drafts are being sent. Sending goes on when its form is closed. A form that opens meanwhile must not offer the
 * posts again that are already on their way.
 */
const sending = new Set<string>()
const sendingListeners = new Set<() => void>()

export const isSending = (key: string): boolean => sending.has(key)

export const setSending = (key: string, isOn: boolean): void => {
  if (isOn) sending.add(key)
  else sending.delete(key)
  for (const listener of sendingListeners) listener()
}

export const watchSending = (listener: () => void): () => void => {
  sendingListeners.add(listener)
  return () => void sendingListeners.delete(listener)
}
