/**
 * Lets a runner change its weight, and so its share of the shards (decision 172).
 *
 * Effect treats a runner with a new weight as a different runner. It puts the new entry into its hash ring, and then
 * removes the previous entry from the rings of that entry's groups. Both have the same address, so the runner would
 * lose all shards. Therefore we empty those groups first.
 */
import { Effect, Equal, Layer, Option } from "effect"
import { Runner, RunnerStorage, ShardingConfig } from "effect/cluster"

/** Whether the member is a runner that is not on standby. */
export const takesShards = (member: Runner.Runner): boolean => member.groups.length > 0

/** Returns the entry of this process with a share of its weight. With 0 it is on standby: a member without shards. */
export const ownEntry = (config: ShardingConfig.ShardingConfig["Service"], share: number): Runner.Runner =>
  Runner.make({
    address: Option.getOrThrow(config.runnerAddress),
    groups: share === 0 ? [] : config.assignedShardGroups,
    weight: share * config.runnerShardWeight
  })

/**
 * The list of members as sharding must see it. Provide it to nothing else, since each read mutates the entries that the
 * previous read returned.
 */
export const layer = Layer.effect(
  RunnerStorage.RunnerStorage,
  Effect.gen(function*() {
    const storage = yield* RunnerStorage.RunnerStorage
    const self = Runner.make({ ...ownEntry(yield* ShardingConfig.ShardingConfig, 1), groups: [] })
    let groupsByAddress = new Map<string, Array<string>>()

    const getRunners = Effect.map(storage.getRunners, (members) => {
      const previous = groupsByAddress
      groupsByAddress = new Map()
      return members.flatMap(([member, healthy]): Array<readonly [Runner.Runner, boolean]> => {
        const entry = Runner.make({ ...member, groups: [...member.groups] })
        groupsByAddress.set(String(member.address), entry.groups as Array<string>)
        if (healthy && takesShards(member)) previous.get(String(member.address))?.splice(0)
        // Effect registers again and again until it finds itself with its full weight. An entry without groups is
        // enough.
        const isSelfMissing = Equal.equals(member.address, self.address) && member.weight !== self.weight
        return isSelfMissing ? [[entry, healthy], [self, false]] : [[entry, healthy]]
      })
    })
    return RunnerStorage.RunnerStorage.of({ ...storage, getRunners })
  })
)
