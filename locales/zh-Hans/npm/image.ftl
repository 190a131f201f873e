image_no_answer = 以上都不是
image_slider = 图片只显示一个取值。在课程中可以更改它。
image_challenge = 要完成这个挑战，请打开课程。
image_without_motion = 包含运动效果时动画将超过 { $limit } MB，因此画面之间直接切换。要保留运动效果，请减少步骤或对象。
image_too_large = 即使不含运动效果，动画也将超过 { $limit } MB。请减少步骤或对象，或改用静态图。
