/** The published types are those of an earlier version, without `maxPrescanBytes`. */
declare module "html-encoding-sniffer" {
  interface Options {
    readonly transportLayerEncodingLabel?: string | undefined
    readonly defaultEncoding?: string
    readonly maxPrescanBytes?: number
  }
  export default function sniff(bytes: Uint8Array, options?: Options): string
}
