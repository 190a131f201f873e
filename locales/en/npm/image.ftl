image_no_answer = None of these
image_slider = The image shows one value. In the lesson, you can change it.
image_challenge = To solve this challenge, open the lesson.
image_without_motion = With motion, the animation would exceed { $limit } MB, so it cuts from picture to picture. To keep the motion, use fewer steps or objects.
image_too_large = The animation would exceed { $limit } MB even without motion. Use fewer steps or objects, or make stills.
