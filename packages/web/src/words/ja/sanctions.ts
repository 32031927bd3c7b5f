/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/ja"

export const sanctions = {
  ...shared,
  hint: "警告、処分、異議申し立て",
  textNotKept:
    "本文が保存されるのは公開と未収載の投稿だけで、保存期間にも限りがあります。通報された投稿の場合は、その通報をご覧ください。",
  loggedReason: "操作履歴に残された理由",
  byBatch: "一括操作による措置",
  report: "通報",
  sanctions: "処分",
  sanction: "警告・処分",
  sanctionOf: (name: string) => `${name} を警告・処分`,
  moderate: "モデレーション",
  open: "モデレーションで開く",
  action: "処分の種類",
  duration: "期間",
  message: "本人へのメッセージ",
  imposed: (name: string) => `完了しました。${name} に通知されます。`,
  impose: {
    none: "警告する",
    sensitive: "メディアを閲覧注意にする",
    silence: "制限する",
    disable: "ログインを停止する",
    suspend: "凍結する"
  },
  lift: {
    unsensitive: "閲覧注意を解除",
    unsilence: "制限を解除",
    enable: "ログインの停止を解除",
    unsuspend: "凍結を解除"
  },
  deleteAccount: "アカウントを削除",
  deleteAccountHint: "アカウントとすべての投稿が削除されます。元に戻せません。",
  resolveAll: "このアカウントへの未解決の通報をすべて解決する",
  appealsTab: "異議申し立て",
  noAppeals: "未処理の異議申し立てはありません",
  approve: "申し立てを認める",
  postStaysDeleted: "投稿は削除されたままです。",
  approveHint: "処分は解除されます。",
  reject: "申し立てを却下する",
  staff: "ロール",
  addressStaysBlocked: "同じメールアドレスで再登録することはできません。",
  staffHint: "モデレーター、管理者、オーナー",
  username: "ユーザー名",
  role: "ロール",
  member: "メンバー",
  rename: "名前を変更",
  newUsername: "新しいユーザー名",
  renameHint: "以前の名前は予約されたままになり、ログインにも引き続き使えます。本人には通知が届きます。",
  redirectOldNames: "以前の名前からこのアカウントに転送する",
  setRole: "ロールを設定",
  rights: {
    moderator: "通報と異議申し立てに対応し、投稿の削除とメンバーの処分を行います。",
    admin: "さらに、モデレーターの任命と処分、ルールの作成、凍結済みアカウントの削除ができます。",
    owner: "さらに、サーバーの設定変更とすべてのロールの付与ができます。ほかのオーナーは解任できません。"
  }
}
