/** Texts of a new member's first steps. */
export const firstSteps = {
  title: "ようこそ",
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
  aloneHint: "友だちを招待して、最初の投稿をしてみましょう。"
}
