/** What the compiler reports about released modules, and why it may stay. An entry that no longer applies fails. */
import type { Version } from "../Releases.ts"

/**
 * Types that a program gets from today's code and passes on, so that they have all that today's functions need. A port
 * that a program may implement itself does not belong here, nor does the `deps` of a route.
 */
export const madeByRookery: ReadonlyArray<string> = [
  // Parts with state. A function of their module makes them.
  "cluster/local/LocalDatacenters LocalDatacenters",
  "cluster/servers/EmbeddedPostgres EmbeddedPostgres",
  "datacenters/Datacenters Datacenters",
  "datacenters/posts/RemoteContents Fetcher",
  "entities/author/FollowerCache FollowerCache",
  "entities/timelines/PublicTimelineDelivery PublicTimelineDelivery",
  "entities/timelines/PulledAuthors PulledAuthor",
  "entities/timelines/PulledAuthors PulledAuthors",
  "entities/userTimeline/ShardWindows ReadonlyShard",
  "entities/userTimeline/ShardWindows ShardWindows",
  "entities/userTimeline/UserTimelineState ReadonlyWindow",
  "entities/userTimeline/UserTimelineState ResidentWindow",
  "entities/userTimeline/WindowLoader WindowLoader",
  "front/ActorCalls ActorCalls",
  "front/admission/Throttle Throttle",
  "front/features/forYou/CommonLists CommonLists",
  "front/features/lists/ListCache ListCache",
  "front/features/media/MediaUpload MediaUpload",
  "front/features/notifications/NotificationLoader NotificationLoader",
  "front/features/search/SearchAndTrends SearchAndTrends",
  "front/features/streaming/channels/CatchUp CatchUp",
  "front/read/Hydration Hydration",
  "front/read/Reader Reader",
  "front/read/ViewerContext ViewerContext",
  "graph/forYou/EngagementLog EngagementLog",
  "observe/Counters Family",
  "protocol/ShardDirectory ShardDirectory",
  "web/api/Api Additions",
  // Parts of the runner, the instance or a feature. No release offered a way to make them alone.
  "entities/Replication ReplicationRunner",
  "front/features/community/AnnouncementJson Board",
  "front/features/membersOnly/MediaLinks MediaLinks",
  "front/features/signUp/Joining Joining",
  "front/features/video/ClipUpload ClipUpload",
  // Results that one function hands to the next.
  "domain/words/Words Words",
  "front/features/posts/StatusJson RenderedPost",
  // Settings with dozens of values. A program loads them, or starts from the module's defaults.
  "cluster/programs/Derive WithPorts",
  "config/Load Configuration",
  "config/Settings Settings",
  "datacenters/gossip/GossipContext GossipSettings",
  "domain/instance/Options Options",
  "front/Settings FrontLimits"
]

interface Exception {
  /** Matches lines of `Breaks.ts`. */
  readonly lines: RegExp
  /** The last release for which it is accepted. By default, it is for all. */
  readonly upTo?: Version
  readonly why: string
}

/** These cannot break a program that runs. */
const harmless: ReadonlyArray<Exception> = [
  {
    lines: /: new case "[\w.-]+"$/,
    why: "Kinds of notifications, mails, messages and errors are open sets. The earlier ones keep their meaning"
  },
  {
    lines: /^cluster\/programs\/member run\(serve\)\(others\)\S+<2>: new case /,
    why: "`run` itself provides these services to `serve`"
  },
  {
    lines:
      /^(?:cluster\/admin\/adminLayer with\w+|(?:cluster\/layers\/SearchAndTrends|entities\/Entities) layer)\(\)<2>: (?:changed|new case) Exclude</,
    why: "They provide more services than before, so the caller needs fewer"
  },
  {
    lines: /^cluster\/admin\/adminLayer openStores<0><0>: new case "rookery\/store\/\w+"$/,
    why: "The context that it returns has further stores"
  },
  {
    lines: /<1>: (?:dropped unknown|changed unknown to \w+)$/,
    why: "0.2 gave errors the type `unknown`. They are passed on or logged as before"
  },
  {
    lines: /^front\/features\/signUp\/StatusLink \w+\((?:argument 1|given)\)\.joining\.store[.\w]*: required /,
    why: "It is the store of `SignUpStore`"
  },
  {
    lines: /^entities\/Residency dropAwayPeople\(\)<2>: new case Exclude<R, Scope>$/,
    why: "With `Scope`, that is `R`"
  },
  {
    lines: /\/ImportData importData\(\)<2>: new case Exclude<R, Scope>$/,
    why: "`R` is what the new, optional argument needs, and `never` without it"
  },
  {
    lines:
      /^front\/routes\/pollInput PollInput\S+\.options\S+: changed decodeTo<String, String, never, never> to Union</,
    why: "The schema now takes whole numbers too, and still decodes to texts"
  },
  { lines: /\.weights: required related_posts$/, why: "`Tuning.apply` adds the weights that settings lack" },
  { lines: /\(input\)\.quoted_status_id: dropped unknown$/, why: "The input comes from the module's own decoder" },
  { lines: /\.takeBytes\(entry\): required onSweep$/, why: "The same object has made the entry" },
  { lines: /\.frontsOf: changed Map<.+ to ReadonlyMap</, why: "It is still a `Map`" },
  { lines: /\.Publish\(\)<0>: changed Discard /, why: "The result is a post, which has more fields" },
  {
    lines:
      /^front\/(?:routes\/(?:health|instance)|read\/Notifications|live\/ResumableStream|oauth\/LogIn) \w+\(\w+\)[.\w]*: dropped /,
    why: "The function never read these parts. Its type now names only those that it uses"
  },
  {
    lines:
      /^web\/write\/limits charactersLeft\(argument 1\): dropped |^web\/write\/\w+ .+: required (?:clipBytes|convertsClips)$/,
    why: "The functions do not read these, except for a missing `convertsClips`, which counts as false"
  },
  { lines: /^(?:domain\/PostParts|front\/render\/Text) .+: required written$/, why: "These functions do not read it" },
  { lines: /^scripts\/.+: required (?:areCells|isAdapter)$/, why: "A missing flag counts as false" },
  {
    lines: /^entities\/FanoutDriver drive\w*\(row\): dropped (?:post|inOwnWindow)$/,
    why: "They only saved work. Without them the post is loaded, and delivered to its author too"
  },
  {
    lines: /^store\/\S+ (?:tagsOfChanged|notificationColumns|allowedCondition|visibleCondition): changed "/,
    why: "They are still fragments of SQL, for today's schema"
  },
  {
    lines: /^(?:graph\/forYou\/Candidates bounds\.\w+|scripts\/imports\/Exports lastRelease): changed /,
    why: "The constant has the same type, and tells today's value"
  },
  {
    lines: /^\S+ (?:kinds|staffKinds|topics|sources|gossipKinds|actions|events|daily|serverNames): changed readonly \[/,
    why: "The lists of these open sets have grown"
  },
  { lines: /^domain\/groups\/Commands Command<0>: changed readonly \[/, why: "There are further commands for groups" },
  {
    lines: /\.quote: removed head$/,
    why: "No offered function has made a state with `quote`. A `head` that a program puts there is still used"
  },
  {
    lines: /^(?:protocol\/(?:BusMessages|Relationships)|datacenters\/messages\/\S+Requests) \S+<0>\S*: changed /,
    why: "These schemas now tolerate unknown values. `messages.test.ts` runs them against each release's"
  },
  {
    lines: /^cluster\/commands\/[aA]ll loadFor\(\)<0>\[\]<\d>: /,
    why: "The commands have no key by which two versions could be paired. `names.test.ts` checks their flags"
  },
  {
    lines:
      /^front\/\S+ \S+\.(?:emojis|roles|rules|icon)\[\]: changed never to |\.(?:rule_ids|message): new case string/,
    why: "These fields of Mastodon's entities were always empty, and now have the values that its API describes"
  },
  { lines: /^front\/routes\/reports entity\(\)\.created_at: new case null$/, why: "Every report has this time" },
  {
    lines:
      /\.log\(\)<0>\[\]\.account: new case null$|\.meta\.original: removed |^cluster\/backup\/BackupFile read\(\)<0>: new case /,
    why: "Only what 0.2 could not store has the new form: log entries about the server, audio, and pieces of clips"
  },
  {
    lines:
      /(?:_attributes\[\]|\.limit): new case null$| (?:(?:Paging|Offsets)\.limit|Attached\.media_attributes)<0>\S*: changed /,
    why: "The decoders read an empty text as null, which 0.8 refused. All other input has the same result"
  },
  { lines: /\.attribution_domains: new case /, why: "The decoder accepts a form of the field that 0.2 refused" },
  {
    lines: /\.settings: removed (?:accessKeyId|secretAccessKey)$/,
    why: "They are there whenever the settings name a key, which 0.2 required"
  }
]

/** These can break a program, and have no adapter. `docs/development/compatibility.md` names them. */
const notKept: ReadonlyArray<Exception> = [
  {
    upTo: "0.3",
    lines: /<2>: new case (?:"rookery\/(?:store|bus)\/\w+"|"effect\/cluster\/Sharding(?:Config)?"|SqlClient)$/,
    why:
      "Inner parts need further services. A program has them if it uses `AllStores.layer` and a process's other layers"
  },
  {
    upTo: "0.3",
    lines: /^entities\/\w+ \w+\(runner\)(?:: required \w+|\.shards: changed Map<.+)$/,
    why: "Actors need further parts of the runner. A program has them if it uses `Runner.make`"
  },
  {
    lines: /^web\/words\/\S+ \S+: removed \w+$|^web\/words\/.+\.wrongType: required /,
    why: "A text of the web app goes, or changes its arguments, with the screen that shows it"
  },
  {
    lines: /^web\/write\/send explainUnsent\(argument 2\)\.words\.(?:areas\.(?:push|replies)|demo): required \w+$/,
    why: "The function reads none of these texts"
  },
  {
    lines: /\.doc\.answer: new case /,
    why: "A route describes its answer by a schema instead of a sentence. `documented` still takes a sentence"
  }
]

export const exceptions: ReadonlyArray<Exception> = [...harmless, ...notKept]
