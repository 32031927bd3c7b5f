/** Texts about second factors, passkeys and single sign-on. */
export const secondFactor = {}
