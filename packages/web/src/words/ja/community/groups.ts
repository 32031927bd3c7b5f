/** Texts about groups. */
import type { AreaTexts } from "../../en.ts"
import { counted } from "../../Grammar.ts"

export const groups: AreaTexts["groups"] = {
  mine: "参加中のグループ",
  directory: "グループを探す",
  search: "グループを検索",
  searchPosts: "このグループの投稿を検索",
  noneMine: "まだグループに参加していません",
  none: "グループはまだありません",
  hint: "グループは、クラスやチーム、サークルの投稿をまとめる場所です。",
  create: "新しいグループ",
  createNow: "グループを作成",
  mayNotCreate: "このサーバーではグループを作成できません",
  memberCount: counted("ja", { other: "メンバー#人" }),
  unread: counted("ja", { other: "未読の投稿#件" }),

  name: "名前",
  username: "ユーザー名",
  usernameHint: "英数字とアンダースコアが使えます。後から変更できません。",
  description: "説明",
  seenByAll: "名前・説明・ルールは、非公開グループでも誰でも見られます。",
  whoReads: "閲覧できる人",
  staysSo: "後から変更できません。",
  visibility: {
    public: "公開グループ",
    private: "非公開グループ"
  },
  visibilityHints: {
    public: "このサーバーを閲覧できる人は誰でも投稿を読めます。",
    private: "過去の投稿も含め、メンバーだけが読めます。"
  },
  whoJoins: "参加できる人",
  joining: {
    open: "誰でも参加可能",
    approval: "モデレーターの承認が必要",
    invitation: "招待制"
  },
  discoverable: "グループ一覧に表示する",

  join: "参加",
  ask: "参加をリクエスト",
  withdraw: "リクエストを取り消す",
  accept: "承諾",
  decline: "辞退",
  states: {
    invited: "招待されています",
    requested: "承認待ち",
    banned: "このグループへの参加を禁止されています"
  },
  leave: "グループを退出",
  leaveQuestion: (name) => `${name}を退出しますか？投稿はグループに残ります。`,
  choices: "自分の設定",
  home: "投稿をホームに表示する",
  notify: "新しい投稿を通知する",
  members: "メンバー",
  roles: {
    member: "メンバー",
    moderator: "モデレーター",
    owner: "グループオーナー"
  },
  repliesAtLeast: counted("ja", { other: "#件以上の返信" }),
  noPosts: "まだ投稿がありません",
  closed: "このグループは非公開です",
  closedHint: "投稿とメンバーは、メンバーだけが見られます。",
  ownPosts: "このグループでのあなたの投稿",
  ownPostsHint: "メンバーは引き続き読むことができます。ここで削除できます。",

  writeIn: "グループに投稿",
  audience: {
    public: (name) => `${name}に投稿します。誰でも見られます。`,
    private: (name) => `${name}のメンバーだけが見られます。`
  },
  membersOnly: {
    seenByAll: "名前・説明・ルールは、非公開グループでもこのサーバーのメンバー全員が見られます。",
    audience: { public: (name) => `${name}に投稿します。このサーバーのメンバー全員が見られます。` },
    readers: {
      public: "このサーバーのメンバー全員が見られます。",
      unlisted: "このサーバーのメンバー全員が見られますが、公開タイムラインには表示されません。"
    }
  },
  readers: {
    public: "誰でも見られます。",
    unlisted: "誰でも見られますが、公開タイムラインには表示されません。",
    private: "フォロワーとメンションした人だけが見られます。",
    direct: "メンションした人だけが見られます。",
    comment: "元の投稿を見られる人だけが見られます。",
    only_me: "あなただけが見られます。"
  },
  gone: "このグループは利用できません。",
  goneName: "利用できないグループ",
  unclear: (name) =>
    `${name}は非公開グループです。そこに投稿するには先頭に名前を書いてください。そうでなければ@を外してください。`,
  joinFirst: (name) => `${name}に投稿できるのはメンバーだけです。`,
  otherGroup: (name) => `この投稿は${name}には送れません。先頭にその名前を書かないでください。`,

  notified: {
    "group.invitation": (group, who) => `${who}があなたを${group}に招待しました`,
    "group.request": (group, who) => `${who}が${group}への参加をリクエストしました`,
    "group.approval": (group) => `${group}への参加が承認されました`,
    "group.owner": (group) => `${group}のオーナーになりました`,
    "group.moderator": (group) => `${group}のモデレーターになりました`,
    "group.removal": (group) => `${group}のメンバーから外されました`,
    "group.post_removal": (group) => `モデレーターが${group}でのあなたの投稿を削除しました`
  },
  seeInvitation: "招待を見る",
  seeRequests: "リクエストを見る",

  manage: "グループを管理",
  tabs: {
    requests: "リクエスト",
    invitations: "招待",
    bans: "参加禁止",
    reports: "通報"
  },
  empty: {
    requests: "参加を待っている人はいません",
    invitations: "保留中の招待はありません",
    bans: "参加を禁止された人はいません",
    reports: "未対応の通報はありません"
  },
  find: {
    invitations: "招待する人を検索",
    bans: "参加を禁止する人を検索"
  },
  requestsWaiting: "参加リクエストがあります",
  reportsWaiting: "未対応の通報があります",
  link: {
    title: "参加リンク",
    hint: "リンクかQRコードがあれば、リクエストなしで参加できます。",
    newcomers: {
      admitted: "リンクがあれば誰でも参加でき、アカウントも作成できます。",
      approval: "リンクがあれば誰でも参加できます。新しいアカウントにはサーバーのモデレーターの承認が必要です。",
      refused: "このサーバーのアカウントがある人は、リンクから参加できます。アカウントは作成できません。"
    },
    end: "リンクを無効にする",
    dependsOn: (name) => `${name}がこのグループのモデレーターまたはオーナーである間だけ使えます。`,
    endsWithRole:
      "参加リンクは作成者の役割とともに無効になるため、リンクとQRコードが使えなくなります。ほかのモデレーターやオーナーが新しいリンクを作成できます。",
    endQuestion: "このリンクを無効にしますか？QRコードも使えなくなります。参加済みのメンバーはそのまま残ります。",
    paused: "現在は使えません",
    invalid: "このリンクは使えなくなりました",
    invalidHint: "グループのモデレーターに新しいリンクをもらってください。"
  },
  personal: {
    isFor: (name) => `この招待は${name}さん宛てです`,
    forOther: "この招待は別のメールアドレス宛てです",
    loggedInAs: (name) =>
      `${name} としてログインしています。招待があなた宛てで、これが他の人のアカウントなら、先にログアウトしてください。`,
    logOut: "ログアウトして続ける",
    isMine: (name) => `本人です: ${name} として参加`,
    question: (name) =>
      `${name} として参加しますか？リンクは1回しか使えないため、あなた宛ての招待の場合だけ参加してください。`
  },
  invitePeople: "メンバーを招待",
  invite: "招待",
  invited: (name) => `${name}を招待しました`,
  uninvite: "取り消す",
  admit: "承認",
  reject: "拒否",
  appoint: {
    member: "一般メンバーにする",
    moderator: "モデレーターにする",
    owner: "グループオーナーにする"
  },
  ownerQuestion: (name) => `${name}をオーナーにしますか？オーナーはあなたの役割の変更やグループの削除ができます。`,
  remove: "グループから外す",
  removeQuestion: (name) => `${name}をグループから外しますか？投稿は残ります。`,
  ban: "参加を禁止",
  banQuestion: (name) =>
    `${name}の参加を禁止しますか？グループから外れ、投稿の固定も解除されます。禁止を解除するまで、再参加も投稿への反応もできません。`,
  unban: "禁止を解除",
  pin: "グループに固定",
  unpin: "グループの固定を解除",
  pinned: "グループに固定しました",
  important: {
    title: "重要な投稿",
    list: (count) => `重要な投稿（${count}）`,
    gotIt: "確認しました",
    gotItHint: "確認したことはモデレーターに表示されます",
    confirmed: "確認済みにしました",
    mark: "重要な投稿にする",
    question:
      "すべてのメンバーにアプリ内で通知します。プッシュ通知とメールは各自の設定で有効な場合にのみ届きます（メールは通常オフです）。投稿は固定され、「確認しました」を押すまで各メンバーのページの上部に表示されます。未確認のメンバーは一覧で見られます。",
    notify: "全員に通知",
    marked: "重要な投稿にしました",
    unmark: "重要な投稿から外す",
    unmarked: "重要な投稿から外しました。固定はそのままです。",
    waiting: "未確認のメンバー",
    waitingCount: (waiting, asked) => `未確認：${asked}人中${waiting}人`,
    everyone: "全員が確認しました",
    more: "もっと見る"
  },
  removePost: "グループから削除",
  reportAbout: (name) => `${name}についての通報`,
  reportsHint: "これらの通報はサーバーのモデレーターにも届きます。通報者は表示されません。",
  postsGone: "通報された投稿は削除されています。",
  resolve: "対応済みにする",
  delete: "グループを削除",
  deleteQuestion: (name) => `${name}とメンバー全員の投稿を削除しますか？元に戻せません。`,
  typeName: (name) => `確認のため、グループ名を入力してください：${name}`,

  staffHint: "すべてのグループと、作成できる人",
  whoCreates: "グループを作成できる人",
  creators: {
    member: "全員",
    moderator: "モデレーター以上",
    admin: "管理者とサーバーオーナー",
    owner: "サーバーオーナーのみ"
  },
  read: "投稿を読む",
  readingIsLogged: "このグループは非公開です。閲覧はモデレーションログに記録されます。",
  actingIsLogged:
    "サーバーのスタッフとして操作しています。変更と非公開グループの閲覧はモデレーションログに記録されます。",
  invitedTo: "新しいメンバーが参加するグループ"
}
