/** The Japanese texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "警告", effect: "アカウントはこれまでどおり使えます。" },
    sensitive: { title: "メディアを閲覧注意に設定", effect: "このアカウントの画像と動画は警告の後ろに隠されます。" },
    silence: {
      title: "アカウントの制限",
      effect: "タイムライン、スレッド、検索では、フォロワーにだけ投稿が表示されます。新しいフォローには承認が必要です。"
    },
    disable: { title: "ログインの停止", effect: "アカウントは使えません。プロフィールと投稿は表示されたままです。" },
    suspend: { title: "アカウントの凍結", effect: "アカウントは使えず、プロフィールと投稿は非表示になります。" }
  },
  appeals: {
    pending: "異議申し立ては審査中です",
    approved: "異議申し立てが認められました",
    rejected: "異議申し立ては却下されました"
  },
  title: "アカウントの状態",
  none: "警告や処分はありません",
  until: (time: string) => `${time} まで`,
  forGood: "無期限",
  ended: "終了",
  lifted: "解除済み",
  rules: "該当するルール:",
  appealLabel: "解除すべき理由を書いてください。申し立ては1回だけできます。",
  appeal: "異議を申し立てる"
}
