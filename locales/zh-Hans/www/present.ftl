present_start = 演示
present_stop = 退出演示
present_reveal = 揭晓结果
