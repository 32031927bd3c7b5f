/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "选择图片",
  chooseMany: "选择图片",
  drop: "或拖放、粘贴到这里",
  wrongType: (file: string) => `${file} 不是 PNG、JPEG、GIF、WebP 或 AVIF 图片。`
}
