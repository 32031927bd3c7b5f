/** Texts about setting up a server, and a new member's first steps. */
export const setup = {
  firstSteps: {
    title: "ようこそ",
    later: "名前と画像を追加",
    skip: "スキップ",
    step: (number: number, count: number) => `ステップ ${number} / ${count}`,
    next: "次へ",
    done: "完了",
    name: "なんとお呼びしましょうか？",
    nameHint: (username: string) => `名前はユーザー名 ${username} の横に表示されます。設定でいつでも変更できます。`,
    picture: "画像を追加しましょう",
    pictureHint: "画像があると見つけてもらいやすくなります。どんな画像でもかまいません。",
    people: "だれかをフォローしましょう",
    peopleHint: "フォローした人の投稿がタイムラインに表示されます。",
    alone: "まだほかの人はいません",
    aloneHint: "友だちを招待して、最初の投稿をしてみましょう。",
    invite: "メンバーを招待"
  },
  server: {
    title: "サーバー",
    hint: "名前、説明、連絡先、閲覧できる人",
    name: "サーバー名",
    description: "説明",
    descriptionHint: "1〜2文で書いてください。訪問者やアプリに表示されます。",
    contact: "連絡先メールアドレス",
    membersOnly: "メンバー限定",
    membersOnlyHint: "ログインしないと何も読めません。新規登録を受け付けている間は、誰でもメンバーになれます。",
    contactHint: "このメールアドレスはだれでも見られます。",
    fixed: (variable: string) =>
      `環境変数 ${variable} で設定されています。ここで変更するには、変数を削除してサーバーを再起動してください。`
  },
  membersOnly: "このサーバーはメンバー限定です",
  administration: "管理",
  notForRole: "あなたの役割ではこのページを表示できません",
  roles: { owner: "オーナー", admin: "管理者", moderator: "モデレーター" }
}
