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
  membersOnly: "このサーバーはメンバー限定です",
  administration: "管理",
  notForRole: "あなたの役割ではこのページを表示できません",
  roles: { owner: "オーナー", admin: "管理者", moderator: "モデレーター" }
}
