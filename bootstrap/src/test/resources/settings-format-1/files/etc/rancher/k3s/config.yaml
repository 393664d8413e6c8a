token-file: /root/token
