/** The library has no types. These are the parts that we use. */
declare module "web-push" {
  type Encoding = "aesgcm" | "aes128gcm"

  export const encrypt: (p256dh: string, auth: string, payload: string, encoding: Encoding) => {
    readonly localPublicKey: Buffer
    readonly salt: string
    readonly cipherText: Buffer
  }

  /** The signature is valid for 12 hours. */
  export const getVapidHeaders: (
    audience: string,
    subject: string,
    publicKey: string,
    privateKey: string,
    encoding: Encoding
  ) => { readonly Authorization: string }
}
