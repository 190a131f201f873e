present_start = 演示
present_reveal = 揭晓结果
