/** Texts for moderators. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

export const moderation: AreaTexts["moderation"] = {
  title: "モデレーション",
  notAllowed: "このページはモデレーター専用です",
  show: { open: "通報", resolved: "解決済み", people: "ユーザー", log: "操作履歴" },
  noOpen: "未解決の通報はありません",
  noOpenHint: "だれかが通報されると、ここに表示されます。",
  noResolved: "解決済みの通報はまだありません",
  reportAbout: (name) => `${name}への通報`,
  deletedAccount: "削除されたアカウント",
  reportedBy: (name) => `通報者: ${name}`,
  categories: { spam: "スパム", legal: "法律違反", other: "その他", violation: "ルール違反" },
  posts: counted("ja", { other: "投稿#件" }),
  keywords: "キーワードルール",
  keywordsHint: "投稿を通報、保留、または拒否",
  reportedPosts: "通報された投稿",
  noPosts: "通報に投稿が含まれていないか、投稿は削除されています。",
  open: "未解決",
  resolved: "解決済み",
  resolve: "解決済みにする",
  reopen: "未解決に戻す",
  isSuspended: "このアカウントは凍結されています",
  limited: "モデレーターにより制限中",
  suspended: "凍結中",
  deletePost: "投稿を削除",
  deletePostHint:
    "投稿とそのリポストを削除します。元に戻せません。投稿者には通知され、異議を申し立てることができます。",
  reason: "理由（操作履歴に残ります）",
  openReports: counted("ja", { other: "未解決の通報#件" }),
  about: "アカウント",
  email: "メールアドレス",
  joined: "登録日",
  suspendedSince: "凍結日",
  onlySuspended: "凍結中のみ",
  noPeople: "見つかりませんでした",
  person: "アカウントを見る",
  noLog: "操作履歴はまだありません",
  app: (name: string) => `アプリ「${name}」`,
  server: "サーバー",
  terminal: "ターミナルの運営者"
}
