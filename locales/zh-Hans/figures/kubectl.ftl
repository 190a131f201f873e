shell_taken_literally = 这条命令含有未设置的变量或其他无法展开的 shell 语法，因此被当作文本。真实的 shell 会展开它。请设置该变量、给文本加上单引号，或写成 <<'EOF'。
