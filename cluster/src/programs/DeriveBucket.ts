/** Derives the bucket and its credentials from the configuration. */
import type { Configuration } from "@rookery/config/Load"
import { roleKindOf } from "@rookery/config/MediaSettings"
import type { Source } from "@rookery/store/s3/Credentials"
import type { Settings } from "@rookery/store/s3/Requests"

/** The addresses under which Amazon's platforms answer, the same on every machine. */
const containerAgent = "http://169.254.170.2"
const instanceMetadata = "http://169.254.169.254"

const withoutSlash = (address: string): string => address.replace(/\/$/, "")

const amazon = (service: string, region: string): string =>
  `https://${service}.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`

/** The configuration was validated, so it has everything that its kind of credentials needs. */
const sourceOf = (given: Configuration): Source => {
  const kind = roleKindOf(given)
  switch (kind) {
    case undefined:
      return {
        accessKeyId: given.s3AccessKeyId,
        secretAccessKey: given.s3SecretAccessKey!,
        sessionToken: given.s3SessionToken
      }
    case "web identity": {
      const url = given.awsStsEndpoint ?? amazon("sts", given.s3Region)
      const { awsRoleArn, awsRoleSessionName: sessionName, awsWebIdentityTokenFile } = given
      return { role: { kind, url, roleArn: awsRoleArn!, sessionName, tokenFile: awsWebIdentityTokenFile! } }
    }
    case "container": {
      const url = given.awsContainerPath === undefined
        ? given.awsContainerUrl!
        : containerAgent + given.awsContainerPath
      return { role: { kind, url, token: given.awsContainerToken, tokenFile: given.awsContainerTokenFile } }
    }
    case "instance":
      return { role: { kind, url: withoutSlash(given.awsMetadataEndpoint ?? instanceMetadata) } }
  }
}

export const bucket = (configuration: Configuration): Settings => ({
  endpoint: withoutSlash(configuration.s3Endpoint ?? amazon("s3", configuration.s3Region)),
  bucket: configuration.s3Bucket,
  region: configuration.s3Region,
  pathStyle: configuration.s3PathStyle,
  ...sourceOf(configuration)
})
