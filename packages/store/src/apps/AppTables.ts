/** The tables of apps with their own accounts. */
import type { Tables } from "../catalog/Table.ts"

export const appTables: Tables = {
  apps: { purpose: "Apps with their own accounts.", bound: "content", technical: "id name datacenter created_at" },
  app_keys: {
    purpose: "The server keys and signing keys of apps.",
    bound: "content",
    technical: "id app kind verifier scopes requests_per_minute expires_at created_at"
  },
  app_accounts: {
    purpose: "Links an app's id for a person to the account. Of a deleted account, only the hash and our id stay.",
    bound: "forGood",
    erasure: { keptAs: "hashes of an app's ids" },
    personal: [{ columns: "external_id", move: "preventsMove", download: "belongsToApp" }],
    returns: {
      accounts: "account",
      onConflict: `(app, id_hash) DO UPDATE
        SET (external_id, account, deleted_account) = (excluded.external_id, excluded.account, NULL)`
    },
    technical: "app id_hash account deleted_account"
  },
  app_groups: {
    purpose: "Links an app's id for a group to its account. Of a deleted group, only the hash stays.",
    bound: "forGood",
    erasure: { keptAs: "hashes of an app's ids" },
    returns: {
      accounts: "account",
      onConflict: `(app, id_hash) DO UPDATE
        SET (external_id, account) = (excluded.external_id, excluded.account)`
    },
    technical: "app id_hash external_id account"
  },
  app_switches: { purpose: "The switches that are on for each app.", bound: "content", technical: "app name" },
  app_messages: {
    purpose: "An app's own notifications.",
    bound: "expiry",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account" },
    personal: [{ columns: "text url custom", move: "preventsMove", download: "aboutOthers" }],
    technical: "id account app key created_at"
  },
  app_datacenters: {
    purpose: "The other datacenters that an app has chosen for its accounts.",
    bound: "content",
    technical: "app datacenter"
  },
  app_placements: {
    purpose: "Whether an app spreads its accounts over cells.",
    bound: "content",
    technical: "app spreads"
  },
  app_account_cells: {
    purpose: "The cell of each account of an app that spreads its accounts.",
    bound: "perAccount",
    split: "both",
    erasure: { keptAs: "hashes of an app's ids" },
    technical: "app id_hash cell"
  },
  app_undos: {
    purpose:
      "The likes, reposts, follows of feeds, blocks, mutes and profile pictures that an app's people took back, which no import restores.",
    bound: "forGood",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    returns: { accounts: "account" },
    technical: "account kind key"
  }
}
