/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "选择图片",
  chooseMany: "选择图片",
  drop: "或拖放、粘贴到这里",
  notAPicture: (file: string) => `${file} 不是 PNG、JPEG、GIF、WebP 或 AVIF 图片。`,
  add: "添加图片、视频或音频",
  converting: "正在转换…",
  onlyOne: "视频或音频不能与其他附件一起发布。",
  wrongType: (name: string, accepted: string): string => `此服务器不支持 ${name} 的格式。支持的格式：${accepted}。`
}
